import { useEnclosingForm } from "~/platform/forms/useForm";

/** Fields for a certificate and its key. */
export function CertificateFields() {
  const form = useEnclosingForm<"AddDomainRequest" | "CreateInboundRequest">();
  return (
    <>
      <form.Area
        name="certificate"
        label="Certificate"
        hint="PEM format, including intermediate certificates."
        placeholder="-----BEGIN CERTIFICATE-----"
        mono
      />
      <form.Area
        name="key"
        label="Its key"
        hint="PEM format, without a passphrase. It is never shown again."
        placeholder="-----BEGIN PRIVATE KEY-----"
        mono
      />
    </>
  );
}

export function RedirectFields() {
  const form = useEnclosingForm<"AddDomainRequest">();
  return (
    <>
      <form.Switch name="allowHttp" label="Allow plain HTTP" help />
      <form.Text name="redirectTo" label="Redirect to" placeholder="example.org" optional help />
    </>
  );
}

export function AcmeTerms() {
  return (
    <a href="https://letsencrypt.org/repository/" target="_blank" rel="noreferrer">
      terms of Let's Encrypt
    </a>
  );
}
