package dev.covey.master.cluster.backups;

import dev.covey.master.cluster.backups.BackupTarget.Stored;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * One page of an S3 ListObjectsV2 response.
 *
 * @param next continuation token; empty on the last page
 */
record S3ObjectPage(List<Stored> objects, String next) {

    static S3ObjectPage read(byte[] xml) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        try {
            return read(factory.createXMLStreamReader(new ByteArrayInputStream(xml)));
        } catch (XMLStreamException | NumberFormatException e) {
            throw new IOException("the S3 object list cannot be parsed", e);
        }
    }

    private static S3ObjectPage read(XMLStreamReader in) throws XMLStreamException {
        List<Stored> objects = new ArrayList<>();
        String next = "";
        String key = "";
        while (in.hasNext()) {
            if (in.next() != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            switch (in.getLocalName()) {
                case "Key" -> key = in.getElementText();
                case "Size" -> objects.add(new Stored(key, Long.parseLong(in.getElementText())));
                case "NextContinuationToken" -> next = in.getElementText();
                default -> {
                    // other attributes are not needed
                }
            }
        }
        return new S3ObjectPage(objects, next);
    }
}
