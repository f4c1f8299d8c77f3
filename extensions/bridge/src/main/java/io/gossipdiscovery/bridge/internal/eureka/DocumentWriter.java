package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.stream.JsonWriter;

import java.io.IOException;
import java.io.Writer;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes one JSON or XML document, with the same structure as the responses of a Eureka server. */
interface DocumentWriter {
    /** Begins an object. For an element of a list, pass the name of the list. */
    void begin(String name) throws IOException, XMLStreamException;

    void end() throws IOException, XMLStreamException;

    void beginList(String name) throws IOException;

    void endList() throws IOException;

    /** Writes an attribute, which must come first in its object. */
    void attribute(String name, String value) throws IOException, XMLStreamException;

    void text(String name, String value) throws IOException, XMLStreamException;

    void number(String name, long value) throws IOException, XMLStreamException;

    void port(String name, long port, boolean isEnabled) throws IOException, XMLStreamException;

    void finish() throws IOException, XMLStreamException;

    /** Writes JSON. */
    final class Json implements DocumentWriter {
        private final JsonWriter out;

        /**
         * A stack of the open JSON containers, with one bit each: 1 for a list and 0 for an object.
         * The lowest bit is the innermost container.
         */
        private int open;

        Json(Writer writer) throws IOException {
            out = new JsonWriter(writer).beginObject();
        }

        @Override
        public void begin(String name) throws IOException {
            ((open & 1) == 1 ? out : out.name(name)).beginObject();
            open <<= 1;
        }

        @Override
        public void end() throws IOException {
            out.endObject();
            open >>= 1;
        }

        @Override
        public void beginList(String name) throws IOException {
            out.name(name).beginArray();
            open = open << 1 | 1;
        }

        @Override
        public void endList() throws IOException {
            out.endArray();
            open >>= 1;
        }

        @Override
        public void attribute(String name, String value) throws IOException {
            text("@" + name, value);
        }

        @Override
        public void text(String name, String value) throws IOException {
            out.name(name).value(value);
        }

        @Override
        public void number(String name, long value) throws IOException {
            out.name(name).value(value);
        }

        @Override
        public void port(String name, long port, boolean isEnabled) throws IOException {
            begin(name);
            number("$", port);
            attribute("enabled", String.valueOf(isEnabled));
            end();
        }

        @Override
        public void finish() throws IOException {
            out.endObject().flush();
        }
    }

    /** Writes XML. */
    final class Xml implements DocumentWriter {
        private final XMLStreamWriter out;

        Xml(Writer writer) throws XMLStreamException {
            out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(writer);
        }

        /**
         * Escapes a metadata key to form a valid XML element name, in the same way as XStream,
         * which Eureka uses.
         */
        static String name(String key) {
            StringBuilder name = new StringBuilder();
            for (char c : key.toCharArray()) {
                boolean isLetter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
                boolean mayFollow = c >= '0' && c <= '9' || c == '.' || c == '-';
                if (isLetter || mayFollow && !name.isEmpty()) {
                    name.append(c);
                } else if (c == '_' || c == '$') {
                    name.append(c == '_' ? "__" : "_-");
                } else {
                    name.append("_.").append(Integer.toHexString(0x10000 | c), 1, 5);
                }
            }
            return name.isEmpty() ? "_" : name.toString();
        }

        @Override
        public void begin(String name) throws XMLStreamException {
            out.writeStartElement(name);
        }

        @Override
        public void end() throws XMLStreamException {
            out.writeEndElement();
        }

        @Override
        public void beginList(String name) {}

        @Override
        public void endList() {}

        @Override
        public void attribute(String name, String value) throws XMLStreamException {
            out.writeAttribute(name, value);
        }

        @Override
        public void text(String name, String value) throws XMLStreamException {
            char[] chars = value.toCharArray();
            for (int i = 0; i < chars.length; i++) {
                // Replace characters that XML forbids, because a single one would prevent the
                // client from parsing the entire response.
                boolean isControl = chars[i] < ' ' && "\t\n\r".indexOf(chars[i]) < 0;
                chars[i] = isControl || chars[i] > 0xfffd ? 0xfffd : chars[i];
            }
            begin(name);
            out.writeCharacters(chars, 0, chars.length);
            end();
        }

        @Override
        public void number(String name, long value) throws XMLStreamException {
            text(name, String.valueOf(value));
        }

        @Override
        public void port(String name, long port, boolean isEnabled) throws XMLStreamException {
            begin(name);
            attribute("enabled", String.valueOf(isEnabled));
            out.writeCharacters(String.valueOf(port));
            end();
        }

        @Override
        public void finish() throws XMLStreamException {
            out.flush();
        }
    }
}
