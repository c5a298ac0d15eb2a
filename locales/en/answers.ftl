### Explanations of the cluster's state.
