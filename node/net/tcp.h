// Asio's TCP types for one io_context, and helpers for sockets and listeners. The types avoid the
// type-erased executor, which costs a few allocations per operation.
#pragma once

#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/basic_waitable_timer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <string>

#include "crdt/base/result.h"

namespace node {

using TcpExecutor = boost::asio::io_context::executor_type;
using TcpSocket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, TcpExecutor>;
using TcpAcceptor = boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, TcpExecutor>;
using Timer = boost::asio::basic_waitable_timer<
    std::chrono::steady_clock, boost::asio::wait_traits<std::chrono::steady_clock>, TcpExecutor>;

// Listens on the first address that "host:port" resolves to. Port 0 selects a free port.
[[nodiscard]] crdt::Result<TcpAcceptor> listen_on(boost::asio::io_context& io,
                                                  const std::string& address);

// Returns "host:port" in the form that parse_host_port() accepts.
[[nodiscard]] std::string to_string(const boost::asio::ip::tcp::endpoint& endpoint);

// Sets TCP_NODELAY and non-blocking mode on an accepted or dialled socket.
void set_socket_options(TcpSocket& socket);
// Makes writes block while the kernel holds about this much that it has not transmitted. Bytes in
// flight do not count, so a fast connection stays fast.
void limit_unsent_bytes(TcpSocket& socket, int bytes_max);

}  // namespace node
