#include "tests/node/net/tls_server.h"

#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <csignal>

#include "crdt/base/check.h"

namespace tests {
namespace {

template <class T, void (*free_it)(T*)>
struct Freed {
  void operator()(T* value) const { free_it(value); }
};
template <class T, void (*free_it)(T*)>
using Owned = std::unique_ptr<T, Freed<T, free_it>>;

using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Certificate = Owned<X509, X509_free>;

constexpr long kDay = 24 * 60 * 60;

Certificate make_certificate(EVP_PKEY* key, const std::string& names) {
  Certificate made(X509_new());
  CHECK(X509_set_version(made.get(), X509_VERSION_3) == 1);
  ASN1_INTEGER_set(X509_get_serialNumber(made.get()), 1);
  X509_gmtime_adj(X509_getm_notBefore(made.get()), -kDay);
  X509_gmtime_adj(X509_getm_notAfter(made.get()), kDay);
  X509_NAME* name = X509_get_subject_name(made.get());
  const auto* text = reinterpret_cast<const unsigned char*>("test");
  CHECK(X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, text, -1, -1, 0) == 1);
  CHECK(X509_set_issuer_name(made.get(), name) == 1);
  CHECK(X509_set_pubkey(made.get(), key) == 1);
  X509V3_CTX context;
  X509V3_set_ctx(&context, made.get(), made.get(), nullptr, nullptr, 0);
  const Owned<X509_EXTENSION, X509_EXTENSION_free> alternative(
      X509V3_EXT_conf_nid(nullptr, &context, NID_subject_alt_name, names.c_str()));
  CHECK(alternative && X509_add_ext(made.get(), alternative.get(), -1) == 1);
  CHECK(X509_sign(made.get(), key, EVP_sha256()) > 0);
  return made;
}

}  // namespace

struct TlsServer::Impl {
  Key key{EVP_EC_gen("P-256")};
  Certificate certificate;
  Owned<SSL_CTX, SSL_CTX_free> context{SSL_CTX_new(TLS_server_method())};
};

struct TlsServer::Connection::Impl {
  Owned<SSL, SSL_free> ssl;
};

TlsServer::TlsServer(const std::string& names) : impl_(std::make_unique<Impl>()) {
  std::signal(SIGPIPE, SIG_IGN);  // OpenSSL writes to clients that have gone.
  CHECK(impl_->key && impl_->context);
  impl_->certificate = make_certificate(impl_->key.get(), names);
  CHECK(SSL_CTX_use_certificate(impl_->context.get(), impl_->certificate.get()) == 1);
  CHECK(SSL_CTX_use_PrivateKey(impl_->context.get(), impl_->key.get()) == 1);
}

TlsServer::~TlsServer() = default;

void TlsServer::offer_only_tls_1_1() {
  SSL_CTX_set_security_level(impl_->context.get(), 0);
  CHECK(SSL_CTX_set_min_proto_version(impl_->context.get(), TLS1_1_VERSION) == 1);
  CHECK(SSL_CTX_set_max_proto_version(impl_->context.get(), TLS1_1_VERSION) == 1);
}

std::string TlsServer::certificate() const {
  const Owned<BIO, BIO_free_all> out(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509(out.get(), impl_->certificate.get()) == 1);
  char* text = nullptr;
  const long size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

std::unique_ptr<TlsServer::Connection> TlsServer::accept(int socket) {
  auto made = std::make_unique<Connection::Impl>();
  made->ssl.reset(SSL_new(impl_->context.get()));
  CHECK(SSL_set_fd(made->ssl.get(), socket) == 1);
  if (SSL_accept(made->ssl.get()) != 1) return nullptr;
  return std::unique_ptr<Connection>(new Connection(std::move(made)));
}

TlsServer::Connection::Connection(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TlsServer::Connection::~Connection() = default;

std::string TlsServer::Connection::read(std::size_t size) {
  std::string out(size, '\0');
  std::size_t have = 0;
  while (have < size) {
    const int count = SSL_read(impl_->ssl.get(), out.data() + have, static_cast<int>(size - have));
    if (count <= 0) break;
    have += static_cast<std::size_t>(count);
  }
  out.resize(have);
  return out;
}

std::string TlsServer::Connection::read_until(std::string_view end) {
  std::string out;
  while (!out.contains(end)) {
    const std::string more = read(1);
    if (more.empty()) break;
    out += more;
  }
  return out;
}

void TlsServer::Connection::write(std::string_view bytes) {
  SSL_write(impl_->ssl.get(), bytes.data(), static_cast<int>(bytes.size()));
}

void TlsServer::Connection::send_close_notify() { SSL_shutdown(impl_->ssl.get()); }

}  // namespace tests
