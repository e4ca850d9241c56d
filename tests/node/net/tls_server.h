// TlsServer: the server's side of TLS over an accepted socket, with a certificate that it made.
//
// Shape    the certificate says "localhost" and 127.0.0.1 unless told otherwise, and vouches for
//          itself; whoever is to trust it reads it from a file.
// Thread   any; a connection belongs to one.
#pragma once

#include <memory>
#include <string>
#include <string_view>

namespace tests {

class TlsServer {
 public:
  // `names` as a certificate's subjectAltName: "DNS:localhost,IP:127.0.0.1".
  explicit TlsServer(const std::string& names = "DNS:localhost,IP:127.0.0.1");
  ~TlsServer();

  [[nodiscard]] std::string certificate() const;  // PEM.

  void offer_only_tls_1_1();

  class Connection {
   public:
    ~Connection();
    // What comes until `end` is there, or the other side closes.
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

  // Nothing where the client turned away.
  [[nodiscard]] std::unique_ptr<Connection> accept(int socket);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace tests
