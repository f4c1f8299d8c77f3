package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageScheduleTest {

    private static final long HOUR = Duration.ofHours(1).toNanos();

    @ParameterizedTest(name = "{0} pages, {1} members")
    @CsvSource({"1, 50", "200, 50", "1, 500", "30, 500", "1, 10000", "7, 10000", "10, 10000"})
    void allPagesTogetherStayWithinTheShareAndTakeTurns(int pages, int members) {
        record Turn(long nanos, int page) {}
        PageSchedule schedule = new PageSchedule(0);
        Queue<Turn> turns = new PriorityQueue<>(Comparator.comparingLong(Turn::nanos));
        IntStream.range(0, pages).forEach(it -> turns.add(new Turn(0, it)));
        int[] answers = new int[pages];
        for (Turn it = turns.remove(); it.nanos < HOUR; it = turns.remove()) {
            answers[it.page]++;
            turns.add(new Turn(
                    it.nanos + schedule.pause(members, 2 * members, it.nanos).toNanos(), it.page));
        }

        IntSummaryStatistics all = IntStream.of(answers).summaryStatistics();
        assertThat((double) all.getSum() * PageSchedule.costNanos(members, 2 * members) / HOUR)
                .isLessThan(0.03);
        assertThat(all.getMax() - all.getMin()).isLessThanOrEqualTo(4);
    }

    @Test
    void theChangesOfACrashAmong500MembersDelayNoneOfEightPages() {
        PageSchedule schedule = new PageSchedule(0);
        for (int second = 0; second < 600; second++) {
            int described = second % 60 < 3 ? 1000 : 0;
            for (int page = 0; page < 8; page++) {
                assertThat(schedule.pause(
                                500, described, Duration.ofSeconds(second).toNanos()))
                        .isEqualTo(PageSchedule.MIN_PAUSE);
            }
        }
    }

    @Test
    void thePauseRecoversFromAReaderThatHasIgnoredIt() {
        PageSchedule schedule = new PageSchedule(0);
        IntStream.range(0, 10_000).forEach(it -> schedule.pause(10_000, 20_000, 0));

        assertThat(schedule.pause(10_000, 0, PageSchedule.MAX_PAUSE.toNanos())).isEqualTo(PageSchedule.MIN_PAUSE);
    }
}
