package io.gossipdiscovery.cli.flood;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A site with a single node, which exports one service to the site of the agent. */
final class ExportingSite implements AutoCloseable {

    final RunningNode node;
    private final String service;
    private final Path keyFile;
    private final LinkNode link;

    ExportingSite(Path folder, String name, String service) throws IOException {
        this.service = service;
        byte[] key = Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32);
        keyFile = Files.write(folder.resolve(name + ".key"), Base64.getEncoder().encode(key));
        node = RunningNode.start(NodeConfig.local().cluster(name).bind("127.0.0.1", 0));
        Map<String, String> own = Map.of("name", name, "listen", "0");
        Map<String, String> toUs = Map.of("site", "us", "key-file", keyFile.toString(), "export", service);
        link = LinkNode.start(node, SiteSettings.parse(own, List.of(toUs)));
    }

    /** Returns the options that make an agent import the service. */
    List<String> agentOptions() {
        return List.of(
                "--link=" + node.cluster(),
                "--link-key-file=" + keyFile,
                "--url=http://127.0.0.1:" + link.address().orElseThrow().getPort(),
                "--import=" + service);
    }

    @Override
    public void close() {
        link.close();
        node.close();
    }
}
