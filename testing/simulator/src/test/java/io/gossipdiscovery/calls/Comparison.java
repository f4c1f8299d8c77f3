package io.gossipdiscovery.calls;

/** The results of our caller and of round robin for the same requests. */
record Comparison(Tally ours, Tally control) {
    /** A scenario is repeated until about this many calls are measured. */
    private static final double WANTED_CALLS = 8000;

    private static final int MAX_RUNS = 40;

    /** If ours seems to be clearly worse, this many times as many runs decide. */
    private static final int CONFIRMATION_FACTOR = 5;

    /** Simulates the run with a number, and adds its result to a tally. */
    interface Simulation {
        void run(int number, Tally tally);
    }

    static Comparison of(double callsPerRun, Simulation ours, Simulation control) {
        Comparison result = new Comparison(new Tally(), new Tally());
        int runs = (int) Math.min(MAX_RUNS, Math.ceil(WANTED_CALLS / callsPerRun));
        result.add(1, runs, ours, control);
        if (result.isClearlyWorse()) {
            result.add(runs + 1, CONFIRMATION_FACTOR * runs, ours, control);
        }
        return result;
    }

    private void add(int firstRun, int lastRun, Simulation ourRuns, Simulation controlRuns) {
        for (int run = firstRun; run <= lastRun; run++) {
            ourRuns.run(run, ours);
            controlRuns.run(run, control);
        }
    }

    /**
     * Returns the largest relative difference in the calls to an instance that gets at least 200
     * from round robin.
     */
    double deviation() {
        return control.callsByPosition.entrySet().stream()
                .filter(it -> it.getValue() >= 200)
                .mapToDouble(it ->
                        Math.abs((double) ours.callsByPosition.getOrDefault(it.getKey(), 0) / it.getValue() - 1))
                .max()
                .orElse(0);
    }

    boolean isClearlyWorse() {
        return ours.isClearlyWorseThan(control);
    }

    /** Returns by how many percentage points more calls fail than with round robin. */
    double excess() {
        return ours.failedPercent() - control.failedPercent();
    }

    /** Returns our failed calls as a ratio to those of round robin. */
    double ratio() {
        return ours.failedPercent() / control.failedPercent();
    }

    @Override
    public String toString() {
        return "%.2f %% failed, with round robin %.2f %%".formatted(ours.failedPercent(), control.failedPercent());
    }
}
