package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.browser.Doorkeeper.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page that does not show the present says so. */
@RequiresChromium
@Tag("browser")
class StalePageIT {
    private static final String LIVE = "#page:not(:has(.stale)) .live";

    private final Cluster cluster = new Cluster();
    private final Doorkeeper doorkeeper = cluster.doorkeeper();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        doorkeeper.answer(Answer.PASS);
        browser.close();
        cluster.close();
    }

    @Test
    void aPanelOnAPhoneAndTheEndOfThePageShowThatTheyAreOld() throws IOException {
        browser.useDarkPhone();
        browser.open(cluster.url("/actuator/gossip?show=gateway-1"));
        browser.await("aside", "gateway-1 is up.");

        cluster.stopApplication();

        browser.await("#panel-title", "gateway-1 was ");
        assertThat(browser.isInSight(".stale")).isTrue();
        assertThat(browser.accessibilityProblems()).isEmpty();
        Files.write(Path.of("target", "stale-phone.png"), browser.picture("body", ".stale"));
        browser.click("[data-close]");
        browser.run("scrollTo(0, document.body.scrollHeight)");
        assertThat(browser.isInSight(".stale")).isTrue();
        assertThat(browser.isInSight("footer")).isTrue();
    }

    /** The wall clock of the page is put forward, and the other clock stands still, as in a laptop that sleeps. */
    @Test
    void aTabThatIsShownAgainHasTheAgeOfTheLastAnswer() {
        open();
        browser.run("Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
        cluster.stopApplication();

        browser.run("""
                const now = Date.now;
                Date.now = () => now() + 90 * 60_000;
                delete document.hidden;
                document.dispatchEvent(new Event('visibilitychange'));""");

        browser.await(".stale", "This page is 1 h old.");
    }

    @Test
    void aSignInThatHasExpiredIsNamed() {
        open();
        for (Answer it : List.of(Answer.UNAUTHORIZED, Answer.FORBIDDEN, Answer.LOGIN_FORM, Answer.IDENTITY_PROVIDER)) {
            doorkeeper.answer(it);
            browser.await("#page:has(h1.alarm) .stale", "Reload the page to sign in again.");
            recover();
        }
    }

    @Test
    void requestsThatHangMakeThePageOld() {
        open();
        for (Answer it : List.of(Answer.NO_HEADERS, Answer.NO_BODY)) {
            doorkeeper.answer(it);
            browser.await("#page:has(.stale) h1.alarm", "No reply from this node since");
            assertThat(browser.text(".live")).doesNotContain("Live");
            recover();
        }
    }

    @Test
    void aPageThatCannotBeDrawnSaysSoUntilItCan() {
        open();
        browser.run("window.works = matchMedia; matchMedia = () => { throw new TypeError('<b>broken</b>'); }");

        browser.await("#page:not(:has(.live)) h1.alarm", "This page cannot show the cluster.");
        assertThat(browser.text("h1")).contains("TypeError: <b>broken</b>");

        browser.run("matchMedia = window.works");
        browser.await(LIVE, "Live");
    }

    private void open() {
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(LIVE, "Live");
    }

    private void recover() {
        doorkeeper.answer(Answer.PASS);
        browser.await(LIVE, "Live");
    }
}
