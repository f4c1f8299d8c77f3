package io.gossipdiscovery.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The CPU time of one process. While it is limited, each step of work takes virtual time: reading
 * an input, changing a member, sending a packet and starting a check. Inputs then wait, as they do
 * for a real event loop, and packets leave only when the work that made them is done.
 */
final class SimCpu {

    /** The inputs that one iteration of the event loop reads. */
    private static final int INPUTS_PER_ITERATION = 16;

    /** Overdue timers wait for the queued inputs, but for at most this many iterations. */
    private static final int MAX_READING_ITERATIONS = 128;

    private final SimWorld world;
    private final SimNode node;
    private final ArrayDeque<Runnable> inputs = new ArrayDeque<>();
    private List<Runnable> outputs = new ArrayList<>();
    private long stepNanos;
    private long steps;
    private boolean isBusy;
    private boolean isIterating;
    private boolean areTimersDue;
    private int readingIterations;

    SimCpu(SimWorld world, SimNode node) {
        this.world = world;
        this.node = node;
    }

    /** Sets the time that one step takes. With zero, all work is done at once. */
    void setStepNanos(long stepNanos) {
        this.stepNanos = stepNanos;
    }

    /** Returns whether work takes time, or some is left from when it did. */
    boolean isLimited() {
        return stepNanos > 0 || isBusy;
    }

    int waitingInputs() {
        return inputs.size();
    }

    void countStep() {
        steps++;
    }

    void input(Runnable work) {
        inputs.add(work);
        proceed();
    }

    void timersDue() {
        areTimersDue = true;
        proceed();
    }

    void output(Runnable effect) {
        countStep();
        if (isIterating) {
            outputs.add(effect);
        } else {
            effect.run();
        }
    }

    /** Starts the next iteration, unless one is running or the process is paused. */
    void proceed() {
        if (isBusy || !node.isRunning() || inputs.isEmpty() && !areTimersDue) {
            return;
        }
        isBusy = true;
        isIterating = true;
        steps = 0;
        for (int i = 0; i < INPUTS_PER_ITERATION && !inputs.isEmpty(); i++) {
            countStep();
            inputs.remove().run();
        }
        if (areTimersDue && (inputs.isEmpty() || ++readingIterations == MAX_READING_ITERATIONS)) {
            areTimersDue = false;
            readingIterations = 0;
            countStep();
            node.runTimers();
        }
        node.endIteration();
        isIterating = false;
        List<Runnable> effects = outputs;
        outputs = new ArrayList<>();
        world.loop().in(steps * stepNanos, () -> iterationEnded(effects));
    }

    private void iterationEnded(List<Runnable> effects) {
        if (node.cpu() == this) {
            effects.forEach(Runnable::run);
            isBusy = false;
            if (node.isRunning()) {
                node.inputHandled();
            }
            proceed();
        }
    }
}
