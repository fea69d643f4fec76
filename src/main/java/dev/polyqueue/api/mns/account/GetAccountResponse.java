package dev.polyqueue.api.mns.account;

import dev.polyqueue.api.mns.xml.XmlRoot;

/** The account that the request addresses. */
@XmlRoot("Account")
record GetAccountResponse(String accountId) {}
