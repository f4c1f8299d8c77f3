package io.gossipdiscovery.chain;

import io.gossipdiscovery.calls.internal.LocalCalls;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests.Failure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/** One process in a {@link Chain}. It does its own work, and then calls the next application. */
final class Replica {

    final Member member;
    final Instance instance;
    final LocalCalls calls;
    final List<ServiceCalls<?>> balancers = new ArrayList<>();

    /** The application that it calls, or empty at the end of the chain. */
    final String callee;

    /** Returns the status that a fault gives a request, or 200. */
    IntSupplier fault = () -> 200;

    String exception = "";
    double medianSeconds = 0.02;
    double usualErrors = 0.005;
    double usualNotFound = 0.03;
    double usualSlow = 0.005;

    /** Whether its calls fail before they reach the next application. */
    boolean hasWrongProxy;

    /** Whether it answers successfully although its own call has failed. */
    boolean hasFallback;

    /** The time for which its first request loads classes, while the others wait. */
    double loadingSeconds;

    /** By how much it is slower until the compiler has caught up. This fades with each request. */
    double coldFactor = 1;

    /** The calls that it has made, and that got a server error. */
    int failedCalls;

    private double loadedAt;
    private final Chain chain;
    private final PriorityBalancer<Replica> balancer;

    private static ServiceCalls<?> plainCaller(String service) {
        ServiceCalls<Target> calls = new ServiceCalls<>(service, it -> it, any -> "", Rules.DEFAULT, () -> 0.5);
        calls.markCalled(Long.MAX_VALUE / 2); // later than any time in a test, so that it stays active
        return calls;
    }

    Replica(Chain chain, Member member, String callee) {
        this.chain = chain;
        this.member = member;
        this.callee = callee;
        instance = member.instances().get(0);
        balancer = new PriorityBalancer<>(
                callee,
                it -> Target.of(it.instance),
                chain.random.split()::nextDouble,
                new Rules(true, chain.isAdaptive, true, Duration.ZERO));
        balancers.add(new NamedBalancer(balancer).attach());
        calls = new LocalCalls(chain.countsCalls ? balancers : List.of(plainCaller(callee)));
    }

    void setCandidates(List<Replica> all) {
        balancer.update(
                all.stream().map(it -> Candidate.of(it, Priority.HEALTHY)).toList(), chain.nanos());
    }

    void serve(IntConsumer reply) {
        long start = chain.nanos();
        CallWindow window = calls.served().window();
        CallWindow.Period second = window.startTiming(start);
        IntConsumer done = status -> {
            window.stopTiming(second, chain.nanos() - start);
            window.addServed(status, chain.nanos());
            if (status >= 400) {
                calls.served().remember(new Failure("GET", "/{id}", status, exception), chain.nanos());
            }
            reply.accept(status);
        };
        chain.in(work(), () -> {
            int status = ownStatus();
            if (status != 200 || callee.isEmpty()) {
                done.accept(status);
            } else {
                call(it -> done.accept(it == 200 || it == 404 || hasFallback ? 200 : 500));
            }
        });
    }

    private double work() {
        if (loadedAt == 0) {
            loadedAt = chain.now + loadingSeconds;
        }
        coldFactor = 1 + (coldFactor - 1) * 0.98;
        return Math.max(0, loadedAt - chain.now)
                + coldFactor * medianSeconds * Math.exp(0.3 * chain.random.nextGaussian())
                + (chain.chance(usualSlow) ? 1.5 : 0);
    }

    private int ownStatus() {
        int status = fault.getAsInt();
        if (status != 200) {
            return status;
        }
        return chain.chance(usualErrors) ? 500 : chain.chance(usualNotFound) ? 404 : 200;
    }

    private void call(IntConsumer reply) {
        Call<Replica> call =
                balancer.start(balancer.pick(List.of(), chain.nanos()).orElseThrow(), chain.nanos());
        IntConsumer done = status -> {
            failedCalls += status >= 500 ? 1 : 0;
            call.end(Outcome.ofHttpStatus(status), chain.nanos());
            reply.accept(status);
        };
        if (hasWrongProxy) {
            chain.in(0.002, () -> done.accept(502));
        } else {
            call.instance().serve(done);
        }
    }
}
