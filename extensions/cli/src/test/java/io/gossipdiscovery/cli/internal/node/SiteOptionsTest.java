package io.gossipdiscovery.cli.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.sites.internal.link.SiteSettings;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("slow")
class SiteOptionsTest {
    private static Optional<SiteSettings> config(String options) {
        return CommandLine.populateCommand(new SiteOptions(), options.split(" "))
                .config();
    }

    @Test
    void anOptionBelongsToTheLinkBeforeIt() {
        SiteSettings config = config(
                        "--site eu --link us --url http://a,https://b/x --link-key-file one --export a,b --export c"
                                + " --import d --link ap --failover e --link-key-file two --url http://c --export a"
                                + " --site-listen 7950 --site-address https://{service}.eu.test")
                .orElseThrow();

        assertThat(config.address()).contains("https://{service}.eu.test");
        assertThat(config.links()).map(LinkSettings::site).containsExactly("us", "ap");
        LinkSettings us = config.links().get(0);
        assertThat(us.urls()).map(URI::toString).containsExactly("http://a", "https://b/x");
        assertThat(us.exports()).containsExactly("a", "b", "c");
        assertThat(us.imports()).containsExactly("d");
        assertThat(us.failover()).isEmpty();
        LinkSettings ap = config.links().get(1);
        assertThat(ap.keyFile()).isEqualTo(Path.of("two"));
        assertThat(ap.exports()).containsExactly("a");
        assertThat(ap.failover()).containsExactly("e");
    }

    @Test
    void withoutOptionsThereAreNoLinks() {
        assertThat(CommandLine.populateCommand(new SiteOptions()).config()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--site eu|--site is set, but there is no link. Add one with --link",
                "--link us --link-key-file k|--site is ''",
                "--site EU --link us --link-key-file k|--site is 'EU'",
                "--site eu --export a --link us|--export belongs to a link. Write --link",
                "--site eu --link us|The link to us needs --link-key-file",
                "--site eu --link eu --link-key-file k|--link is eu, as is --site",
                "--site eu --link us --link-key-file k --link us --link-key-file l|--link is us in two links",
                "--site eu --link us --link-key-file k --export a|--site-listen is not set",
                "--site eu --link us --link-key-file k --failover a|has no --url",
                "--site eu --link us --link-key-file k --url http://me:secret@a|--url of the link to us is wrong",
                "--site eu --link us --link-key-file k --url a:7950|--url of the link to us is wrong",
                "--site eu --link us --link-key-file k --import a*|--import of the link to us has 'a*'",
                "--site eu --site-listen 0 --link us --link-key-file k --export a--us|has a--us, which ends in a site",
                "--site eu --site-listen here|--site-listen is 'here'",
                "--site eu --site-address https://a/{service}|--site-address is wrong. Write one such as https://{service}.",
                "--site eu --site-address https://{secret}.a|--site-address gives no valid host"
            })
    void aWrongOptionIsNamed(String options, String message) {
        assertThatThrownBy(() -> config(options))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }
}
