package dev.polyqueue.api.mns.push;

/**
 * The certificate with which receivers verify pushed messages.
 *
 * @param pem in PEM format
 */
public record SigningCertificate(String pem) {

    /** Where it is served, after any prefix. This is not the path of a topic, whose name begins with a letter or a digit. */
    public static final String PATH = "/topics/.push/certificate.pem";

    public static final String CONTENT_TYPE = "application/x-pem-file";
}
