#include "node/net/tcp.h"

#include <netinet/tcp.h>

#include "node/net/host_port.h"

namespace node {

using boost::asio::ip::tcp;
using boost::system::error_code;

crdt::Result<TcpAcceptor> listen_on(boost::asio::io_context& io, const std::string& address) {
  const auto parsed = parse_host_port(address);
  if (!parsed) return parsed.error();
  error_code error;
  tcp::resolver resolver(io);
  const auto found =
      resolver.resolve(parsed->host, std::to_string(parsed->port), tcp::resolver::passive, error);
  TcpAcceptor acceptor(io.get_executor());
  if (!error) {
    const tcp::endpoint endpoint = *found.begin();
    acceptor.open(endpoint.protocol(), error);
    if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor.bind(endpoint, error);
    if (!error) acceptor.listen(tcp::acceptor::max_listen_connections, error);
  }
  if (error) {
    return crdt::Error("cannot listen on " + address + ": " + error.message() +
                       "; stop the process that uses it, or configure another address");
  }
  return acceptor;
}

std::string to_string(const tcp::endpoint& endpoint) {
  return to_string(HostPort{endpoint.address().to_string(), endpoint.port()});
}

void set_socket_options(TcpSocket& socket) {
  // A broken socket is reported by the next read or write.
  error_code ignored;
  socket.set_option(tcp::no_delay(true), ignored);
  socket.non_blocking(true, ignored);
}

void limit_unsent_bytes(TcpSocket& socket, int bytes_max) {
  ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes_max,
               sizeof bytes_max);
}

}  // namespace node
