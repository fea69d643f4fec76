// Counts as one of the project's modules, so that modules.js can find where they are cached, and check each copy.
