package dev.polyqueue.bench;

/** A product in one configuration. */
interface Contender {

    /** On the command line and in the results. */
    String name();

    boolean runs(Case candidate);

    void start(Deployment deployment) throws Exception;

    default Workload workload(Case measured, Deployment deployment) throws Exception {
        return measured.setup().on(deployment);
    }
}
