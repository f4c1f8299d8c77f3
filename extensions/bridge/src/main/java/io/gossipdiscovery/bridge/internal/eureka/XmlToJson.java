package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Converts a registration in XML to Eureka's JSON, so that one reader handles both. It resolves no
 * entities.
 */
final class XmlToJson {

    /** The maximum nesting of elements. A deeper document is refused. */
    private static final int MAX_DEPTH = 16;

    /**
     * The escapes with which Eureka's library XStream turns any metadata key into the name of an
     * element.
     */
    private static final Pattern ESCAPE = Pattern.compile("__|_-|_\\.(\\p{XDigit}{4})");

    private XmlToJson() {}

    /**
     * Returns an object whose only field is the root element, or throws an {@link
     * IllegalArgumentException}.
     */
    static JsonObject convert(byte[] xml) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        // Decode the bytes first, because the XML parser would print decoding errors to the
        // console.
        String text = new String(xml, StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", "");
        if (text.contains("<!DOCTYPE")) {
            throw new IllegalArgumentException("the XML has a DOCTYPE");
        }
        try {
            XMLStreamReader in = factory.createXMLStreamReader(new StringReader(text));
            in.nextTag();
            JsonObject root = new JsonObject();
            root.add(in.getLocalName(), element(in, 1));
            return root;
        } catch (XMLStreamException e) {
            throw new IllegalArgumentException("the body is not valid XML");
        }
    }

    private static JsonElement element(XMLStreamReader in, int depth) throws XMLStreamException {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("the XML is nested too deeply");
        }
        String enabled = in.getAttributeValue(null, "enabled");
        JsonObject children = new JsonObject();
        StringBuilder text = new StringBuilder();
        while (in.next() != XMLStreamReader.END_ELEMENT) {
            if (in.isStartElement()) {
                children.add(unescape(in.getLocalName()), element(in, depth + 1));
            } else if (in.isCharacters()) {
                text.append(in.getText());
            }
        }
        if (enabled != null) {
            children.addProperty("$", text.toString().strip());
            children.addProperty("@enabled", enabled);
        }
        return children.isEmpty() ? new JsonPrimitive(text.toString()) : children;
    }

    private static String unescape(String name) {
        return ESCAPE.matcher(name)
                .replaceAll(
                        it ->
                                Matcher.quoteReplacement(
                                        switch (it.group()) {
                                            case "__" -> "_";
                                            case "_-" -> "$";
                                            default ->
                                                    Character.toString(
                                                            HexFormat.fromHexDigits(it.group(1)));
                                        }));
    }
}
