package io.gossipdiscovery.calls;

import static io.gossipdiscovery.calls.Deployment.SECONDS;
import static io.gossipdiscovery.calls.Deployment.TROUBLE_STARTS;

import io.gossipdiscovery.calls.Client.Attempt;
import io.gossipdiscovery.calls.Deployment.Clients;
import io.gossipdiscovery.calls.Deployment.Retries;
import io.gossipdiscovery.calls.Deployment.Symptom;
import io.gossipdiscovery.calls.Deployment.Trouble;
import io.gossipdiscovery.calls.Rule.Wish;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a {@link Deployment} once with one kind of client, and adds the result to a tally. */
final class DeploymentRun {
    /** The zone of a caller that prefers none. */
    static final int NO_ZONE = -2;

    private static final double ROUND_TRIP = 0.001;
    private static final double CONNECT_TIMEOUT = 1;

    /** Each caller serves this many sessions at the same time. */
    private static final int SESSIONS = 50;

    /** A sticky session has this many requests on average. */
    private static final int SESSION_LENGTH = 20;

    /** The share of the requests that ask for the second API version, or carry the hint. */
    private static final double SECOND_VERSION_SHARE = 0.3;

    /** One calling application. */
    private static final class Application {
        final Client client;

        /** Tells what the control would find, whichever client makes the calls. */
        final Client.RoundRobin control;

        /** The host that has last answered in each session. */
        final Map<Integer, String> sessions = new HashMap<>();

        Application(Client client, Client.RoundRobin control) {
            this.client = client;
            this.control = control;
        }
    }

    private record Request(Application from, int session, Wish wish, double work, boolean isMeasured) {}

    private final Deployment deployment;
    private final Clients clients;
    private final Trouble trouble;
    private final Registry registry;
    private final Tally tally;
    private final Dice requestDice;
    private final Dice faultDice;
    private final Timeline timeline = new Timeline();
    private final List<Application> applications = new ArrayList<>();
    private final Map<Target, Workers> workers = new HashMap<>();
    private final Map<Target, Endpoint> endpoints = new HashMap<>();

    private DeploymentRun(Deployment deployment, int number, boolean isControl, Tally tally) {
        this.deployment = deployment;
        this.clients = deployment.clients();
        this.trouble = deployment.trouble();
        this.registry = new Registry(deployment);
        this.tally = tally;
        Dice dice = Dice.ofRun(deployment.seed(), number);
        requestDice = dice.split();
        faultDice = dice.split();
        int zones = deployment.layout().zones();
        for (int i = 0; i < clients.callers(); i++) {
            int zone = zones == 1 ? NO_ZONE : i % zones;
            var control = new Client.RoundRobin(registry, clients.rule(), zone, dice.split());
            var ours = new Client.Production(registry, clients.rule(), zone, dice.split(), timeline);
            applications.add(new Application(isControl ? control : ours, control));
        }
    }

    /** Compares the calls that start at least this many seconds after the trouble. */
    static Comparison compare(Deployment deployment, double skippedSeconds) {
        double from = TROUBLE_STARTS + skippedSeconds;
        return Comparison.of(
                deployment.clients().callers() * deployment.clients().rate() * (SECONDS - from),
                (run, tally) -> new DeploymentRun(deployment, run, false, tally).run(from),
                (run, tally) -> new DeploymentRun(deployment, run, true, tally).run(from));
    }

    private void run(double measuredFrom) {
        announce();
        startWorkers();
        double rate = clients.callers() * clients.rate();
        for (double now = 0; now < SECONDS; now += requestDice.gap(rate)) {
            timeline.advanceTo(now);
            int caller = requestDice.whole(0, clients.callers() - 1);
            Application from = applications.get(caller);
            int session = requestDice.whole(1, SESSIONS);
            if (requestDice.chance(1.0 / SESSION_LENGTH)) {
                from.sessions.remove(session);
            }
            int version = requestDice.chance(SECOND_VERSION_SHARE) ? 2 : 1;
            Wish wish = new Wish(caller, version, from.sessions.getOrDefault(session, ""));
            double work = requestDice.logNormal(clients.work(), 0.5);
            attempt(new Request(from, session, wish, work, now >= measuredFrom), List.of());
        }
        timeline.advanceTo(SECONDS + 3 * Math.max(clients.timeout(), CONNECT_TIMEOUT));
        tally.runs++;
    }

    private void announce() {
        Selection selection = registry.select();
        for (Application application : applications) {
            application.client.update(selection);
            application.control.update(selection);
        }
    }

    /** Gives all instances the same workers: enough for the one that the rules favor most. */
    private void startWorkers() {
        Map<Endpoint, Double> rates = new HashMap<>();
        for (int caller = 0; caller < applications.size(); caller++) {
            for (int version = 1; version <= 2; version++) {
                List<Endpoint> eligible = applications.get(caller).control.eligible(new Wish(caller, version, ""));
                double share = version == 2 ? SECOND_VERSION_SHARE : 1 - SECOND_VERSION_SHARE;
                eligible.forEach(it -> rates.merge(it, clients.rate() * share / eligible.size(), Double::sum));
            }
        }
        double highestRate = rates.values().stream().max(Double::compare).orElseThrow();
        int count = (int) Math.ceil(highestRate * clients.work() / clients.load());
        for (Endpoint endpoint : registry.endpoints()) {
            endpoints.put(endpoint.target(), endpoint);
            workers.put(endpoint.target(), new Workers(count));
        }
    }

    private void attempt(Request request, List<Target> tried) {
        List<Target> told = clients.retries() == Retries.TOLD ? tried : List.of();
        Optional<Attempt> started = request.from.client.start(request.wish, told);

        audit(request, started.map(Attempt::endpoint));
        if (started.isEmpty()) {
            finish(request, false);
            return;
        }
        Attempt attempt = started.get();
        Endpoint endpoint = attempt.endpoint();
        Optional<ConnectionFailure> failure = connect(endpoint);
        if (failure.isPresent()) {
            timeline.at(timeline.now() + connectSeconds(endpoint), () -> {
                attempt.onFailure().accept(failure.get());

                ended(request, tried, endpoint, Outcome.ERROR);
            });
            return;
        }
        Response response = respond(endpoint, request);
        timeline.at(response.time, () -> {
            attempt.onEnd().accept(response.outcome);
            ended(request, tried, endpoint, response.outcome);
        });
    }

    private void ended(Request request, List<Target> tried, Endpoint endpoint, Outcome outcome) {

        boolean isRetried = outcome == Outcome.ERROR || outcome == Outcome.TIMEOUT;

        if (isRetried && tried.isEmpty() && clients.retries() != Retries.NONE) {
            attempt(request, List.of(endpoint.target()));
            return;
        }
        if (outcome == Outcome.SUCCESS) {
            request.from.sessions.put(request.session, endpoint.target().host());
        }
        finish(request, outcome == Outcome.SUCCESS);
    }

    private void finish(Request request, boolean isGood) {
        if (request.isMeasured) {
            tally.count(isGood);
        }
    }

    /** Counts the choices that break a promise, whether or not the call then succeeds. */
    private void audit(Request request, Optional<Endpoint> choice) {
        List<Endpoint> ofControl = request.from.control.eligible(request.wish);
        if (choice.isEmpty()) {
            tally.withoutInstance += ofControl.isEmpty() ? 0 : 1;
            return;
        }
        Endpoint chosen = choice.get();
        boolean hasVersions = clients.rule().usesVersions();
        int version = request.wish.version();
        boolean controlKeepsVersion = ofControl.stream().anyMatch(it -> it.version() == version);
        if (hasVersions && controlKeepsVersion && chosen.version() != version) {
            tally.relaxedVersions++;
        }
        // If only a standby has the requested version, the call has to go there.
        if (!ofControl.isEmpty()) {
            tally.attempts++;
            tally.standbyAttempts += chosen.isListed() ? 0 : 1;
        }
    }

    private boolean isSick(Endpoint endpoint) {
        return trouble.isActive(timeline.now()) && trouble.victims().include(endpoint);
    }

    private Optional<ConnectionFailure> connect(Endpoint endpoint) {
        if (!isSick(endpoint) || !trouble.symptom().preventsConnections()) {
            return Optional.empty();
        }
        boolean refuses = trouble.symptom() == Symptom.REFUSES;
        return Optional.of(refuses ? ConnectionFailure.REFUSED : ConnectionFailure.TIMED_OUT);
    }

    private double connectSeconds(Endpoint endpoint) {
        boolean isSilent = isSick(endpoint) && trouble.symptom() == Symptom.SILENT;
        return isSilent ? CONNECT_TIMEOUT : ROUND_TRIP;
    }

    private record Response(Outcome outcome, double time) {}

    /** As with a servlet, the work on a request goes on although its caller has given up. */
    private Response respond(Endpoint endpoint, Request request) {
        double atOnce = timeline.now() + ROUND_TRIP;
        Response timeout = new Response(Outcome.TIMEOUT, timeline.now() + clients.timeout());
        if (isSick(endpoint) && faultDice.chance(trouble.share())) {
            return switch (trouble.symptom()) {
                case ANSWERS_404 -> new Response(Outcome.ofHttpStatus(404), atOnce);
                case ANSWERS_429 -> new Response(Outcome.ofHttpStatus(429), atOnce);
                case ANSWERS_502 -> new Response(Outcome.ofHttpStatus(502), atOnce);
                case ANSWERS_503 -> new Response(Outcome.ofHttpStatus(503), atOnce);
                case CANCELLED -> new Response(Outcome.TIMEOUT, atOnce);
                case HANGS, REFUSES, SILENT -> timeout;
            };
        }
        if (!endpoint.isListed() && !deployment.layout().hasWorkingStandbys()) {
            return new Response(Outcome.ofHttpStatus(404), atOnce);
        }
        Workers own = workers.get(endpoint.target());
        double end = own.nextStart(timeline.now()) + request.work;
        own.occupyUntil(end);
        double arrival = end + ROUND_TRIP;
        return arrival > timeout.time ? timeout : new Response(Outcome.SUCCESS, arrival);
    }
}
