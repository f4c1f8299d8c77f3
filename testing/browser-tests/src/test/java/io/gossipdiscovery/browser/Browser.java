package io.gossipdiscovery.browser;

import com.deque.html.axecore.results.Rule;
import com.deque.html.axecore.selenium.AxeBuilder;
import com.jayway.jsonpath.JsonPath;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A headless Chromium that shows one page, and records its errors and requests. */
final class Browser implements AutoCloseable {
    /** Generous: how long something takes is printed, not asserted. */
    /** A failing instance gets so few calls that naming it can take more than a minute. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Warns that it does not know the DevTools protocol of this version. We do not use it. */
    private static final Logger DEVTOOLS_LOG = Logger.getLogger("org.openqa.selenium.devtools");

    static {
        DEVTOOLS_LOG.setLevel(Level.SEVERE);
    }

    private final ChromeDriver driver;
    private final WebDriverWait wait;

    /**
     * @param arguments additional command-line arguments of Chromium
     */
    Browser(String... arguments) {
        ChromeOptions options = new ChromeOptions();
        options.setBinary(program("chromium").orElseThrow().toFile());
        options.addArguments("--headless=new", "--window-size=1440,900");
        options.addArguments("--no-sandbox"); // needed by root, and only our page is shown
        options.addArguments(arguments);
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
        File driverProgram = program("chromedriver").orElseThrow().toFile();
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(driverProgram)
                        .withEnvironment(Map.of("TZ", "UTC"))
                        .build(),
                options);
        wait = new WebDriverWait(driver, LIMIT, POLL_INTERVAL);
    }

    /** Finds a program in the directories of the variable PATH. */
    static Optional<Path> program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    void open(String address) {
        driver.get(address);
    }

    /** Tells the open page that the callers have run for long, as their backdated calls pretend. */
    void backdateCallers() {
        driver.executeScript("""
                const values = new Map([['seconds', 60], ['completeSince', '2000-01-01T00:00:00Z']]);
                Response.prototype.json = async function () {
                    return JSON.parse(await this.text(), (key, value) => values.get(key) ?? value);
                };""");
        await(".bars rect[width='0']", "");
    }

    /** Waits until an element exists that contains a text. */
    void await(String selector, String text) {
        String script = "return [...document.querySelectorAll(arguments[0])]"
                + ".some(element => element.textContent.includes(arguments[1]))";
        wait.withMessage(() -> "'" + text + "' in " + selector + " of:\n" + text("body"))
                .until(page -> driver.executeScript(script, selector, text).equals(true));
    }

    /** Returns the text of the first element that matches. */
    String text(String selector) {
        return driver.findElement(By.cssSelector(selector)).getText();
    }

    /** Shows the page as a phone in dark mode does. */
    void useDarkPhone() {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 375, "height", 812, "deviceScaleFactor", 1, "mobile", true));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
    }

    void setWidth(int pixels) {
        var window = driver.manage().window();
        window.setSize(new Dimension(pixels, window.getSize().height));
    }

    void useFont(String family) {
        driver.executeScript("document.body.style.fontFamily = arguments[0]", family);
    }

    /** Returns the pairs of figures about calls whose texts overlap, or are so close that they read as one word. */
    List<?> touchingFigures() {
        return (List<?>) driver.executeScript("""
                const figures = [...document.querySelectorAll('.traffic > span')].filter(it => it.textContent).map(it => {
                    const range = document.createRange();
                    range.selectNodeContents(it);
                    return { text: it.textContent, box: range.getBoundingClientRect() };
                });
                const touch = (a, b) => a.top < b.bottom && b.top < a.bottom && a.left < b.right + 4 && b.left < a.right + 4;
                return figures.flatMap((a, i) => figures.slice(i + 1).filter(b => touch(a.box, b.box)).map(b => a.text + b.text));
                """);
    }

    void click(String selector) {
        driver.findElement(By.cssSelector(selector)).click();
    }

    void back() {
        driver.navigate().back();
    }

    void run(String script) {
        driver.executeScript(script);
    }

    /** Returns whether an element is in the window, and nothing covers it. */
    boolean isInSight(String selector) {
        return Boolean.TRUE.equals(driver.executeScript("""
                const element = document.querySelector(arguments[0]);
                const { x, y, width, height } = element.getBoundingClientRect();
                return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));""", selector));
    }

    /** Types into the search field of the page. */
    void search(String text) {
        driver.findElement(By.name("q")).sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
    }

    /** Returns what axe-core finds wrong with the page, by the rules of WCAG 2.2 AA. */
    List<Rule> accessibilityProblems() {
        return new AxeBuilder()
                .withTags(List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"))
                .analyze(driver)
                .getViolations();
    }

    /**
     * Returns a part of the page as PNG. It is as wide as the first element, and ends below the
     * last one.
     */
    byte[] picture(String first, String last) {
        String area = """
                document.body.style.fontFamily ||= 'Inter';
                const [first, last] = [...arguments]
                    .map(selector => document.querySelector(selector).getBoundingClientRect());
                return {
                    x: first.left, y: first.top, width: first.width,
                    height: last.bottom + 20 - first.top, scale: 1.5,
                };""";
        Map<String, Object> picture = driver.executeCdpCommand(
                "Page.captureScreenshot",
                Map.of("clip", driver.executeScript(area, first, last), "captureBeyondViewport", true));
        return Base64.getDecoder().decode((String) picture.get("data"));
    }

    /** Returns the messages on the console since the last call. */
    List<String> consoleMessages() {
        return logs(LogType.BROWSER).map(LogEntry::getMessage).toList();
    }

    /** Returns the addresses that the page has requested since the last call. */
    List<String> requests() {
        return logs(LogType.PERFORMANCE)
                .map(LogEntry::getMessage)
                .filter(message -> message.contains("\"Network.requestWillBeSent\""))
                .map(message -> JsonPath.<String>read(message, "$.message.params.request.url"))
                .toList();
    }

    private Stream<LogEntry> logs(String type) {
        return StreamSupport.stream(driver.manage().logs().get(type).spliterator(), false);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
