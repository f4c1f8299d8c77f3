package io.gossipdiscovery.integration;

import io.gossipdiscovery.spring.node.GossipNode;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.devtools.restart.Restarter;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that Devtools restart on request. */
@RestController
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class RestartingApplication {
    @Autowired
    private Environment environment;

    public static void main(String[] args) {
        loaders().add(new WeakReference<>(RestartingApplication.class.getClassLoader()));
        SpringApplication.run(RestartingApplication.class, args);
    }

    /** Restarts on another thread, because the web server waits until this request has ended. */
    @GetMapping("/restart")
    void restart() {
        Restarter restarter = Restarter.getInstance();
        restarter.getThreadFactory().newThread(restarter::restart).start();
    }

    /** Returns what is still in memory after garbage collection. */
    @GetMapping("/state")
    Map<String, Object> state() {
        System.gc();
        ClassLoader own = getClass().getClassLoader();
        Map<String, Object> state = new TreeMap<>();
        state.put("starts", loaders().size());
        state.put(
                "freed", loaders().stream().map(loader -> loader.get() == null).toList());
        state.put("sharesLoader", GossipNode.class.getClassLoader() == own);
        state.put("drain", environment.getProperty("gossip.discovery.shutdown.drain", ""));
        state.put(
                "leaked",
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> isFromEarlierStart(thread.getContextClassLoader(), own))
                        .map(Thread::getName)
                        .sorted()
                        .toList());
        return state;
    }

    private static boolean isFromEarlierStart(@Nullable ClassLoader loader, ClassLoader own) {
        return loader != null && loader != own && loader.getClass() == own.getClass();
    }

    @SuppressWarnings("unchecked")
    private static List<WeakReference<ClassLoader>> loaders() {
        try {
            return (List<WeakReference<ClassLoader>>)
                    Restarter.getInstance().getOrAddAttribute("loaders", ArrayList::new);
        } catch (IllegalStateException e) {
            return new ArrayList<>(); // Devtools call main a second time and then keep the list
        }
    }
}
