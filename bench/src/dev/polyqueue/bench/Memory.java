package dev.polyqueue.bench;

/** In mebibytes. */
record Memory(double server, double database) {

    double total() {
        return server + database;
    }
}
