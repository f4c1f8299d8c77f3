package io.gossipdiscovery.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.gossipdiscovery.routing.FailOver;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.TimeUnit;

class FailOverLogTest {
    @Test
    void aRolloutThatSpillsAgainAndAgainCausesTwoLines() {
        Logger logger = (Logger) LoggerFactory.getLogger(FailOverLog.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        FailOverLog log = new FailOverLog();
        Map<String, FailOver> spill = Map.of("orders", new FailOver(3, 4, Map.of("us", 0.25)));

        for (int second = 0; second < 200; second++) {
            boolean spills = second < 120 && second % 25 < 5;
            log.review(spills ? spill : Map.of(), TimeUnit.SECONDS.toNanos(second));
        }

        logger.detachAppender(lines);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "Calls to orders leave this site: 3 of 4 here, 25 % of calls go to us",
                        "Calls to orders no longer leave this site");
        assertThat(log.isEmpty()).isTrue();
    }
}
