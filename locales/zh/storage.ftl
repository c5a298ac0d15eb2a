### Saved runs, files and exports.
