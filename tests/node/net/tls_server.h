// The server side of TLS over an accepted socket, with a generated, self-signed certificate.
//
// By default the certificate is for "localhost" and 127.0.0.1. A client trusts it by reading it
// from a file. The server is thread-safe, but each Connection belongs to one thread.
#pragma once

#include <memory>
#include <string>
#include <string_view>

namespace tests {

class TlsServer {
 public:
  // `names` is the certificate's subjectAltName, such as "DNS:localhost,IP:127.0.0.1".
  explicit TlsServer(const std::string& names = "DNS:localhost,IP:127.0.0.1");
  ~TlsServer();

  [[nodiscard]] std::string certificate() const;  // PEM.

  void offer_only_tls_1_1();

  class Connection {
   public:
    ~Connection();
    // Reads until `end` has arrived or the client closes.
    [[nodiscard]] std::string read_until(std::string_view end);
    [[nodiscard]] std::string read(std::size_t size);
    void write(std::string_view bytes);
    void send_close_notify();

   private:
    friend class TlsServer;
    struct Impl;
    explicit Connection(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
  };

  // Returns null if the handshake fails.
  [[nodiscard]] std::unique_ptr<Connection> accept(int socket);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace tests
