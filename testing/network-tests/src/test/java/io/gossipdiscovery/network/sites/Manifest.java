package io.gossipdiscovery.network.sites;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.yaml.snakeyaml.Yaml;

/** A part of a Kubernetes manifest in docs/deploy. */
record Manifest(Object value) {
    /** Returns the list of a file's objects. */
    static Manifest read(String file) throws IOException {
        List<Object> objects = new ArrayList<>();
        new Yaml().loadAll(Files.readString(Path.of("../../docs/deploy", file))).forEach(objects::add);
        return new Manifest(objects);
    }

    Manifest object(String kind, String name) {
        return list().stream()
                .filter(it ->
                        it.text("kind").equals(kind) && it.text("metadata.name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Follows names and indexes that are separated by dots. */
    Manifest at(String path) {
        Object at = value;
        for (String step : path.split("\\.")) {
            at = at instanceof List<?> list ? list.get(Integer.parseInt(step)) : ((Map<?, ?>) at).get(step);
            if (at == null) {
                throw new NoSuchElementException(path);
            }
        }
        return new Manifest(at);
    }

    String text(String path) {
        return at(path).value.toString();
    }

    List<Manifest> list() {
        return ((List<?>) value).stream().map(Manifest::new).toList();
    }

    List<String> texts(String path) {
        return at(path).list().stream().map(it -> it.value.toString()).toList();
    }

    /** Returns the element of a list that has this name. */
    Manifest named(String name) {
        return list().stream()
                .filter(it -> it.text("name").equals(name))
                .findFirst()
                .orElseThrow();
    }
}
