### Log import.
