package io.gossipdiscovery.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessagingValuesTest {
    private static final NodeId ONE = new NodeId(Address.parse("10.0.0.1:7946"), 1);
    private static final NodeId TWO = new NodeId(Address.parse("10.0.0.2:7946"), 1);
    private static final byte[] NOTHING = {};

    @Test
    void aMissingComponentIsNamed() {
        assertThatNullPointerException()
                .isThrownBy(() -> new UserEvent(ONE, 1, null, NOTHING))
                .withMessage("name");
        assertThatNullPointerException()
                .isThrownBy(() -> new EventsLost(null, 1, 1))
                .withMessage("publisher");
        assertThatNullPointerException()
                .isThrownBy(() -> new QueryResponses(Collections.singletonMap(ONE, null), List.of()))
                .withMessage("a payload in responses");
    }

    @Test
    void aRangeOfLostEventsCannotEndBeforeItBegins() {
        assertThatIllegalArgumentException().isThrownBy(() -> new EventsLost(ONE, 3, 2));
    }

    @Test
    void answersKeepTheirOrderAndDoNotChangeWithTheirArguments() {
        Map<NodeId, byte[]> given = new LinkedHashMap<>();
        given.put(TWO, NOTHING);
        given.put(ONE, NOTHING);
        List<NodeId> missing = new ArrayList<>();

        QueryResponses responses = new QueryResponses(given, missing);
        given.clear();
        missing.add(ONE);

        assertThat(responses.responses().keySet()).containsExactly(TWO, ONE);
        assertThat(responses.missing()).isEmpty();
    }
}
