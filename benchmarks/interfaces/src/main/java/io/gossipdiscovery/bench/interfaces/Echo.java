package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.grpc.GossipChannels;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;

/** A gRPC service with empty messages, which one server provides for all stand-ins. */
final class Echo implements MethodDescriptor.Marshaller<String> {
    private static final MethodDescriptor<String, String> METHOD = MethodDescriptor.newBuilder(new Echo(), new Echo())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Echo/echo")
            .build();

    static Server server() throws IOException {
        return Grpc.newServerBuilderForPort(Shape.GRPC_PORT, InsecureServerCredentials.create())
                .addService(ServerServiceDefinition.builder("Echo")
                        .addMethod(METHOD, ServerCalls.asyncUnaryCall((request, response) -> {
                            response.onNext(request);
                            response.onCompleted();
                        }))
                        .build())
                .build()
                .start();
    }

    static Supplier<String> client(GossipDiscovery node) {
        Channel channel = GossipChannels.newBuilder(
                        node, "gossip:///" + Shape.CALLED, InsecureChannelCredentials.create())
                .build();
        return () -> ClientCalls.blockingUnaryCall(channel, METHOD, CallOptions.DEFAULT, "");
    }

    @Override
    public InputStream stream(String value) {
        return InputStream.nullInputStream();
    }

    @Override
    public String parse(InputStream stream) {
        return "";
    }
}
