/**
 * Sends confirmation codes and alarms to administrators by email. Controllers plan a {@link
 * dev.covey.master.mail.MailEffect}, and {@link dev.covey.master.mail.EmailSender} delivers it. Only this
 * package uses the mail library.
 */
@NullMarked
package dev.covey.master.mail;

import org.jspecify.annotations.NullMarked;
