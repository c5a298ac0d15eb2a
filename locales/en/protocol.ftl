### The protocol view.
