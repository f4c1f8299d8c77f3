package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.internal.diagnosis.CallDiagnoser;
import io.gossipdiscovery.calls.internal.diagnosis.CallSurvey;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.diagnosis.Diagnoser;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The cluster page of one pod, which asks its node for the diagnosis once a second. */
final class OpenPage {
    final Pod pod;
    private final Shop shop;
    private final BiConsumer<Diagnosis, List<Pod>> onSurvey;
    private final SharedResult<Diagnosis> surveyed = new SharedResult<>(this::survey);

    /** What the page shows. It keeps that while its request waits for the members. */
    List<Problem> problems = List.of();

    /**
     * Opens the page.
     *
     * @param onSurvey gets the result of each survey at once, and the pods that have answered
     */
    OpenPage(Shop shop, Pod pod, BiConsumer<Diagnosis, List<Pod>> onSurvey) {
        this.onSurvey = onSurvey;
        this.shop = shop;
        this.pod = pod;
    }

    /** Returns false if the page has no new answer. */
    boolean poll() {
        NodeProcess node = pod.process;
        SharedResult.Fetch<Diagnosis> fetch = surveyed.get(node.nanoTime());
        if (fetch.isPending(node.nanoTime())) {
            return false;
        }
        List<Problem> ofDiscovery = Diagnoser.diagnose(
                node.members(), node.catalog(), pod.history.observations(), null, false, null, any -> false);
        Diagnosis diagnosis = new CallDiagnoser(node.catalog(), pod.history.terminatedInstances())
                .diagnose(ofDiscovery, fetch.now(), node.self().address());
        problems = throughBytes(new ReadOnlyRequest.Diagnose(), Optional.of(diagnosis))
                .orElseThrow()
                .problems();
        return true;
    }

    boolean canAsk(Pod other) {
        return other == pod
                || other.process.isRunning()
                        && shop.world.cluster.network().isOpen(pod.process.index, other.process.index);
    }

    private CompletableFuture<Diagnosis> survey() {
        NodeProcess node = pod.process;
        Instant now = node.now();
        CallSurvey survey = new CallSurvey(node.members(), node.catalog(), any -> false, now);
        List<Pod> answered = new ArrayList<>();
        Duration time = World.ROUND_TRIP;
        for (Member member : survey.toAsk()) {
            Pod asked =
                    Objects.requireNonNull(shop.pods.get(member.id().address().host()));
            if (canAsk(asked)) {
                answered.add(asked);
                byte[] report = asked.calls.answer(survey.phase(), node.nanoTime());
                survey.addResponse(member, report);
            } else {
                survey.add(member, CallGraph.Gap.SILENT);
                time = SharedResult.QUERY_TIMEOUT;
            }
        }
        CompletableFuture<Diagnosis> result = new CompletableFuture<>();
        Diagnosis diagnosis = survey.evaluate();
        onSurvey.accept(diagnosis, answered);
        shop.world.in(time, () -> result.complete(diagnosis));
        return result;
    }

    private static <R> R throughBytes(ReadOnlyRequest<R> request, R response) {
        return request.decodeResponse(request.encodeResponse(response)).orElseThrow();
    }
}
