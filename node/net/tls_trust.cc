#include "node/net/tls_trust.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <unistd.h>
#include <array>
#include <cstdlib>

#include "crdt/base/check.h"

namespace node {
namespace {

// The release archive's OpenSSL was built for Debian, whose paths other systems lack.
int load_system_authorities(X509_STORE* store) {
  constexpr std::array kBundles{"/etc/ssl/certs/ca-certificates.crt",
                                "/etc/pki/tls/certs/ca-bundle.crt",
                                "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                                "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"};
  const bool has_own = std::getenv(X509_get_default_cert_file_env()) != nullptr ||
                       std::getenv(X509_get_default_cert_dir_env()) != nullptr ||
                       ::access(X509_get_default_cert_file(), R_OK) == 0;
  for (const char* bundle : kBundles) {
    if (has_own || X509_STORE_load_file(store, bundle) == 1) break;
  }
  return X509_STORE_set_default_paths(store);
}

}  // namespace

TlsTrust TlsTrust::with_empty_store() {
  TlsTrust trust;
  trust.store_.reset(X509_STORE_new(), X509_STORE_free);
  CHECK(trust.store_ != nullptr);
  return trust;
}

crdt::Result<TlsTrust> TlsTrust::load(const std::string& ca_file,
                                      const std::string& extra_ca_file) {
  TlsTrust trust = with_empty_store();
  const int loaded = ca_file.empty() ? load_system_authorities(trust.store_.get())
                                     : X509_STORE_load_file(trust.store_.get(), ca_file.c_str());
  const bool has_extra =
      extra_ca_file.empty() || X509_STORE_load_file(trust.store_.get(), extra_ca_file.c_str()) == 1;
  ERR_clear_error();
  if (!has_extra) return crdt::Error("cannot load CA certificates from " + extra_ca_file);
  if (loaded == 1) return trust;
  return crdt::Error("cannot load CA certificates from " +
                     (ca_file.empty() ? "the system" : ca_file));
}

crdt::Result<TlsTrust> TlsTrust::load_when_needed(const std::string& ca_file,
                                                  const std::string& extra_ca_file) {
  if (!ca_file.empty() || !extra_ca_file.empty()) return load(ca_file, extra_ca_file);
  TlsTrust trust = with_empty_store();
  trust.deferred_ = std::make_shared<std::once_flag>();
  return trust;
}

bool TlsTrust::install(SSL_CTX* context) const {
  if (deferred_) {
    std::call_once(*deferred_, [this] {
      load_system_authorities(store_.get());  // After a failure, no server is trusted.
      ERR_clear_error();
    });
  }
  return store_ != nullptr && SSL_CTX_set1_verify_cert_store(context, store_.get()) == 1;
}

}  // namespace node
