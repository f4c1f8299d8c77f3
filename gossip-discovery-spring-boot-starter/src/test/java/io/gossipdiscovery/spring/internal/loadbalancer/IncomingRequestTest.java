package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.util.context.Context;

class IncomingRequestTest {
    @AfterEach
    void forgetRequest() {
        RequestContextHolder.resetRequestAttributes();
    }

    static List<RuntimeException> failures() {
        return List.of(new IllegalStateException("Tomcat"), new NullPointerException("Jetty"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aRequestThatHasEndedHasNoHeaders(RuntimeException failure) {
        var ended = new MockHttpServletRequest() {
            @Override
            public Object getAttribute(String name) {
                throw failure;
            }
        };
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(ended));

        assertThat(IncomingRequest.isFailoverOf("orders", Context.empty())).isFalse();
    }
}
