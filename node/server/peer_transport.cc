#include "node/server/peer_transport.h"

#include <boost/asio/buffer.hpp>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "gossip/protocol/seed_dial.h"
#include "node/net/dial.h"
#include "node/net/host_port.h"
#include "node/net/tcp.h"

namespace node {

using boost::asio::ip::tcp;
using boost::system::error_code;
namespace asio = boost::asio;

namespace {

constexpr std::size_t kGatherMax = 16;  // Buffers per write. Asio passes at most 64 to the kernel.
constexpr std::chrono::milliseconds kCloseFlushTimeout{3000};
constexpr std::chrono::milliseconds kAcceptPause{500};  // After running out of descriptors.

using Resolver = asio::ip::basic_resolver<tcp, TcpExecutor>;

// Shared with its handlers. Once `closed` is set, they must not use the transport.
struct Link {
  Link(gossip::LinkId name, TcpSocket connected)
      : id(name), socket(std::move(connected)), timer(socket.get_executor()) {}

  const gossip::LinkId id;
  TcpSocket socket;
  Timer timer;  // Limits how long a closing link may send its queued data.
  std::vector<char> in = std::vector<char>(PeerTransport::kReadBytes);
  std::deque<crdt::Bytes> out;
  std::size_t out_bytes = 0;   // The size of `out`, including `first_sent`.
  std::size_t first_sent = 0;  // The bytes of out.front() that have been sent.
  bool writing = false;
  bool closing = false;
  bool closed = false;
};

struct PendingDial {
  PendingDial(std::string to, TcpExecutor executor)
      : address(std::move(to)), resolver(executor), timer(executor) {}

  const std::string address;
  Resolver resolver;
  Dialler dialler;
  Timer timer;
  std::optional<tcp::endpoint> seed_endpoint;  // Set for a connection attempt to a seed.
  bool timed_out = false;
  bool finished = false;
};

using LinkPtr = std::shared_ptr<Link>;
using PendingDialPtr = std::shared_ptr<PendingDial>;

std::vector<asio::const_buffer> gather(const Link& link) {
  std::vector<asio::const_buffer> buffers;
  std::size_t skip = link.first_sent;
  for (const crdt::Bytes& bytes : link.out) {
    if (buffers.size() == kGatherMax) break;
    buffers.push_back(asio::buffer(bytes) + std::exchange(skip, 0));
  }
  return buffers;
}

void consume(Link& link, std::size_t sent) {
  link.first_sent += sent;
  while (!link.out.empty() && link.first_sent >= link.out.front().size()) {
    link.first_sent -= link.out.front().size();
    link.out_bytes -= link.out.front().size();
    link.out.pop_front();
  }
}

}  // namespace

class PeerTransport::Impl {
 public:
  Impl(asio::io_context& io, Intake& intake, TcpAcceptor acceptor)
      : io_(io), intake_(intake), acceptor_(std::move(acceptor)), accept_timer_(io.get_executor()) {
    if (!acceptor_.is_open()) return;
    address_ = to_string(acceptor_.local_endpoint());
    accept();
  }

  ~Impl() { stop(); }

  void send(LinkSend&& send) {
    const auto found = links_.find(send.link);
    if (found == links_.end() || found->second->closing || send.bytes.empty()) return;
    const LinkPtr link = found->second;
    if (link->out_bytes + send.bytes.size() > kBacklogBytesMax) {
      return fail(link, "the peer does not read fast enough; the send buffer is full");
    }
    link->out_bytes += send.bytes.size();
    link->out.push_back(std::move(send.bytes));
    write(link);
  }

  void close(gossip::LinkId id) {
    const auto found = links_.find(id);
    if (found == links_.end()) return;
    const LinkPtr link = found->second;
    if (link->out.empty()) return remove_link(link);
    link->closing = true;
    link->timer.expires_after(kCloseFlushTimeout);
    link->timer.async_wait([this, link](error_code) {
      if (!link->closed) remove_link(link);
    });
  }

  void dial(const std::string& address) {
    const std::optional<std::string> seed = gossip::seed_of_dial(address);
    const auto target = parse_host_port(seed.value_or(address));
    if (!target) return dial_failed(address, target.error().message);
    error_code not_numeric;
    const tcp::endpoint numeric(asio::ip::make_address(target->host, not_numeric), target->port);
    if (seed) return not_numeric ? resolve_seed(address, *target) : queue_seed(address, {numeric});
    const PendingDialPtr dialling = begin_dial(address);
    if (!dialling) return;
    limit_time(dialling);
    if (!not_numeric) return connect(dialling, {numeric});
    dialling->resolver.async_resolve(
        target->host, std::to_string(target->port),
        [this, dialling](error_code error, const tcp::resolver::results_type& found) {
          if (dialling->finished) return;
          if (error || dialling->timed_out)
            return end_dial(dialling, error, TcpSocket(io_.get_executor()));
          connect(dialling, Endpoints(found.begin(), found.end()));
        });
  }

  void drop_links() {
    seed_lookups_.clear();
    seeds_waiting_.clear();
    seed_endpoints_.clear();
    for (const auto& [id, link] : std::exchange(links_, {})) shut(*link);
    for (const auto& dialling : std::exchange(dials_, {})) {
      dialling->finished = true;
      cancel(*dialling);
    }
  }

  void stop() {
    stopped_ = true;
    error_code ignored;
    acceptor_.close(ignored);
    accept_timer_.cancel();
    drop_links();
  }

  [[nodiscard]] const std::string& address() const { return address_; }
  [[nodiscard]] std::uint64_t bytes_sent() const { return bytes_sent_; }
  [[nodiscard]] std::uint64_t bytes_received() const { return bytes_received_; }

 private:
  void accept() {
    acceptor_.async_accept([this](error_code error, TcpSocket socket) {
      if (error == asio::error::operation_aborted || stopped_) return;
      if (error && error != asio::error::connection_aborted) return pause_accepting(error);
      if (!error && links_.size() + dials_.size() < kAcceptedMax) open(std::move(socket), "");
      accept();
    });
  }

  void pause_accepting(const error_code& error) {
    intake_.note({Level::kWarning, {}, "cannot accept a peer's connection: " + error.message()});
    accept_timer_.expires_after(kAcceptPause);
    accept_timer_.async_wait([this](error_code cancelled) {
      if (!cancelled) accept();
    });
  }

  void open(TcpSocket socket, const std::string& address) {
    set_socket_options(socket);
    const auto link = std::make_shared<Link>(intake_.next_link(), std::move(socket));
    links_.emplace(link->id, link);
    const bool unknown_end = address.empty() || gossip::seed_of_dial(address);
    const std::string from = unknown_end ? remote_address_of(link->socket) : std::string();
    static_cast<void>(intake_.submit(LinkOpened{link->id, address, from}));
    read(link);
  }

  // Returns an address such as "10.0.0.7:40112", or "" if the socket is no longer connected.
  static std::string remote_address_of(const TcpSocket& socket) {
    error_code gone;
    const tcp::endpoint origin = socket.remote_endpoint(gone);
    if (gone) return {};
    return to_string(HostPort{origin.address().to_string(), origin.port()});
  }

  void read(const LinkPtr& link) {
    link->socket.async_read_some(
        asio::buffer(link->in), [this, link](error_code error, std::size_t count) {
          if (link->closed) return;
          if (error)
            return fail(link, error == asio::error::eof ? "the peer closed the connection"
                                                        : error.message());
          bytes_received_ += count;
          // Input on a link that the Replica has closed is discarded.
          if (!link->closing &&
              !intake_.submit(LinkBytes{link->id, crdt::Bytes(link->in.data(), count)})) {
            return fail(link, "this peer is overloaded");
          }
          read(link);
        });
  }

  void write(const LinkPtr& link) {
    if (link->writing) return;
    while (!link->out.empty()) {
      error_code error;
      const std::size_t sent = link->socket.write_some(gather(*link), error);
      if (error == asio::error::would_block) return write_later(link);
      if (error) return fail(link, error.message());
      bytes_sent_ += sent;
      consume(*link, sent);
    }
    if (link->closing) remove_link(link);
  }

  void write_later(const LinkPtr& link) {
    link->writing = true;
    link->socket.async_write_some(gather(*link), [this, link](error_code error, std::size_t sent) {
      if (link->closed) return;
      if (error) return fail(link, error.message());
      link->writing = false;
      bytes_sent_ += sent;
      consume(*link, sent);
      write(link);
    });
  }

  // Reports a failure and returns null if there is no room.
  PendingDialPtr begin_dial(const std::string& address) {
    if (links_.size() + dials_.size() >= kLinksMax) {
      dial_failed(address, "too many links");
      return nullptr;
    }
    return *dials_.insert(std::make_shared<PendingDial>(address, io_.get_executor())).first;
  }

  static void limit_time(const PendingDialPtr& dialling) {
    dialling->timer.expires_after(kConnectTimeout);
    dialling->timer.async_wait([dialling](error_code error) {
      if (error || dialling->finished) return;
      dialling->timed_out = true;
      cancel(*dialling);
    });
  }

  // The resolver's own timeout applies. Each seed has one lookup at a time, so that lookups do not
  // pile up while DNS is slow.
  void resolve_seed(const std::string& address, const HostPort& target) {
    if (seed_lookups_.contains(address)) return;
    const PendingDialPtr lookup = begin_dial(address);
    if (!lookup) return;
    seed_lookups_.insert(address);
    lookup->resolver.async_resolve(
        target.host, std::to_string(target.port),
        [this, lookup](error_code error, const tcp::resolver::results_type& found) {
          if (lookup->finished) return;
          dials_.erase(lookup);
          seed_lookups_.erase(lookup->address);
          if (error) return dial_failed(lookup->address, error.message());
          queue_seed(lookup->address, std::vector<tcp::endpoint>(found.begin(), found.end()));
        });
  }

  void queue_seed(const std::string& address, const std::vector<tcp::endpoint>& endpoints) {
    for (const tcp::endpoint& endpoint : endpoints) {
      if (seed_endpoints_.size() == kSeedAddressesMax) break;
      if (seed_endpoints_.insert(endpoint).second) seeds_waiting_.emplace_back(address, endpoint);
    }
    connect_seeds();
  }

  void connect_seeds() {
    const auto connecting = [this] { return seed_endpoints_.size() - seeds_waiting_.size(); };
    while (!seeds_waiting_.empty() && connecting() < kSeedDialsMax) {
      const auto [address, endpoint] = std::move(seeds_waiting_.front());
      seeds_waiting_.pop_front();
      if (const PendingDialPtr dialling = begin_dial(address)) {
        dialling->seed_endpoint = endpoint;
        limit_time(dialling);
        connect(dialling, {endpoint});
      } else {
        seed_endpoints_.erase(endpoint);
      }
    }
  }

  void connect(const PendingDialPtr& dialling, const Endpoints& endpoints) {
    dialling->dialler.connect(io_.get_executor(), endpoints,
                              [this, dialling](error_code error, TcpSocket socket) {
                                if (!dialling->finished)
                                  end_dial(dialling, error, std::move(socket));
                              });
  }

  void end_dial(const PendingDialPtr& dialling, const error_code& error, TcpSocket socket) {
    dialling->finished = true;
    dialling->timer.cancel();
    dials_.erase(dialling);
    if (dialling->timed_out) {
      dial_failed(dialling->address, "connection timed out");
    } else if (error) {
      dial_failed(dialling->address, error.message());
    } else {
      open(std::move(socket), dialling->address);
    }
    if (!dialling->seed_endpoint) return;
    seed_endpoints_.erase(*dialling->seed_endpoint);
    connect_seeds();
  }

  void dial_failed(const std::string& address, const std::string& reason) {
    static_cast<void>(intake_.submit(DialFailed{address, reason}));
  }

  static void cancel(PendingDial& dialling) {
    dialling.resolver.cancel();
    dialling.timer.cancel();
    dialling.dialler.cancel();
  }

  static void shut(Link& link) {
    link.closed = true;
    link.timer.cancel();
    error_code ignored;
    link.socket.close(ignored);
  }

  void remove_link(const LinkPtr& link) {
    links_.erase(link->id);
    shut(*link);
  }

  // Closes a link, and submits LinkClosed unless the Replica had already closed it.
  void fail(const LinkPtr& link, const std::string& reason) {
    const bool wanted = !link->closing;
    remove_link(link);
    if (wanted) static_cast<void>(intake_.submit(LinkClosed{link->id, reason}));
  }

  asio::io_context& io_;
  Intake& intake_;
  TcpAcceptor acceptor_;
  Timer accept_timer_;
  std::string address_;
  std::map<gossip::LinkId, LinkPtr> links_;
  std::set<PendingDialPtr> dials_;
  std::set<std::string> seed_lookups_;      // Seed dials whose names are being resolved.
  std::set<tcp::endpoint> seed_endpoints_;  // Waiting or connecting.
  std::deque<std::pair<std::string, tcp::endpoint>> seeds_waiting_;  // With their seed dials.
  std::uint64_t bytes_sent_ = 0;
  std::uint64_t bytes_received_ = 0;
  bool stopped_ = false;
};

crdt::Result<std::unique_ptr<PeerTransport>> PeerTransport::listen(asio::io_context& io,
                                                                   const std::string& address,
                                                                   Intake& intake) {
  TcpAcceptor acceptor(io.get_executor());
  if (!address.empty()) {
    auto listening = listen_on(io, address);
    if (!listening) return listening.error();
    acceptor = std::move(*listening);
  }
  auto impl = std::make_unique<Impl>(io, intake, std::move(acceptor));
  return std::unique_ptr<PeerTransport>(new PeerTransport(std::move(impl)));
}

PeerTransport::PeerTransport(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
PeerTransport::~PeerTransport() = default;

std::string PeerTransport::address() const { return impl_->address(); }
std::uint64_t PeerTransport::bytes_sent() const { return impl_->bytes_sent(); }
std::uint64_t PeerTransport::bytes_received() const { return impl_->bytes_received(); }
void PeerTransport::send(LinkSend&& send) { impl_->send(std::move(send)); }
void PeerTransport::close(gossip::LinkId link) { impl_->close(link); }
void PeerTransport::dial(const std::string& address) { impl_->dial(address); }
void PeerTransport::drop_links() { impl_->drop_links(); }

}  // namespace node
