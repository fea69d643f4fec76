package dev.polyqueue.platform.push;

/**
 * The certificate with which receivers verify pushed messages.
 *
 * @param pem the certificate in PEM format
 */
public record SigningCertificate(String pem) {

    public static final String CONTENT_TYPE = "application/x-pem-file";
}
