// The certificate authorities that outbound connections trust. They are loaded once and shared,
// because libcurl would parse the whole bundle on the event loop for every new connection.
#pragma once

#include <openssl/types.h>

#include <memory>
#include <mutex>
#include <string>

#include "crdt/base/result.h"

namespace node {

class TlsTrust {
 public:
  // Trusts no server.
  TlsTrust() = default;

  // Loads the authorities in `ca_file`. If it is empty, loads those of the system, which
  // SSL_CERT_FILE and SSL_CERT_DIR override. Those in `extra_ca_file` are added.
  [[nodiscard]] static crdt::Result<TlsTrust> load(const std::string& ca_file = "",
                                                   const std::string& extra_ca_file = "");
  // Like load(), but reads the system's authorities at the first install(). Parsing them takes
  // longer than the rest of a peer's start.
  [[nodiscard]] static crdt::Result<TlsTrust> load_when_needed(
      const std::string& ca_file, const std::string& extra_ca_file = "");

  // Makes `context` verify servers against these authorities only. Returns false on failure.
  [[nodiscard]] bool install(SSL_CTX* context) const;

 private:
  [[nodiscard]] static TlsTrust with_empty_store();

  std::shared_ptr<X509_STORE> store_;
  std::shared_ptr<std::once_flag> deferred_;  // Set if install() loads the authorities.
};

}  // namespace node
