package io.gossipdiscovery.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A gRPC service that answers with the name of its server, and calls to it. */
public final class Names {
    static final MethodDescriptor<String, String> GET = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Names/Get")
            .build();

    private Names() {}

    public static BindableService service(String name) {
        return () -> ServerServiceDefinition.builder("Names")
                .addMethod(GET, ServerCalls.asyncUnaryCall((request, answer) -> {
                    answer.onNext(name);
                    answer.onCompleted();
                }))
                .build();
    }

    public static String call(Channel channel) {
        return call(channel, CallOptions.DEFAULT);
    }

    static String call(Channel channel, Duration deadline) {
        return ClientCalls.blockingUnaryCall(
                channel, GET, CallOptions.DEFAULT.withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS), "");
    }

    public static String callWhenReady(Channel channel) {
        return call(channel, CallOptions.DEFAULT.withWaitForReady());
    }

    private static String call(Channel channel, CallOptions options) {
        return ClientCalls.blockingUnaryCall(channel, GET, options.withDeadlineAfter(60, TimeUnit.SECONDS), "");
    }

    public static List<String> calls(Channel channel, int count) {
        return Stream.generate(() -> call(channel)).limit(count).toList();
    }

    /** Waits until exactly these servers take turns. */
    public static void awaitTurns(Channel channel, String... names) {
        List<String> thrice = Stream.of(names, names, names).flatMap(Stream::of).toList();
        await().ignoreException(StatusRuntimeException.class)
                .untilAsserted(
                        () -> assertThat(calls(channel, thrice.size())).containsExactlyInAnyOrderElementsOf(thrice));
    }

    public static void awaitUnavailable(Channel channel, String text) {
        await().untilAsserted(() -> assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> call(channel))
                .withStackTraceContaining(text)
                .extracting(e -> e.getStatus().getCode())
                .isEqualTo(Status.Code.UNAVAILABLE));
    }

    public static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10));
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
