#include "node/server/blocking_transfer.h"

#include <sys/socket.h>
#include <unistd.h>

#include "node/net/curl_multi.h"

namespace node {

void TransferGuard::watch(CURL* easy) {
  has_abandoned_ = false;
  set_curl_option(easy, CURLOPT_NOSIGNAL, 1L);
  set_curl_option(easy, CURLOPT_NOPROGRESS, 0L);
  set_curl_option(easy, CURLOPT_XFERINFOFUNCTION, &check_progress);
  set_curl_option(easy, CURLOPT_XFERINFODATA, this);
  set_curl_option(easy, CURLOPT_SOCKOPTFUNCTION, &note_socket);
  set_curl_option(easy, CURLOPT_SOCKOPTDATA, this);
  set_curl_option(easy, CURLOPT_CLOSESOCKETFUNCTION, &close_socket);
  set_curl_option(easy, CURLOPT_CLOSESOCKETDATA, this);
}

void TransferGuard::stop_reading() const {
  for (const curl_socket_t socket : sockets_) ::shutdown(socket, SHUT_RD);
}

// Closing the sockets keeps libcurl from saying goodbye to a server that hangs.
int TransferGuard::check_progress(void* guard, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  auto& self = *static_cast<TransferGuard*>(guard);
  self.has_abandoned_ |= self.should_abandon_();
  if (!self.has_abandoned_) return 0;
  for (const curl_socket_t socket : self.sockets_) ::shutdown(socket, SHUT_RDWR);
  return 1;
}

int TransferGuard::note_socket(void* guard, curl_socket_t socket, curlsocktype) {
  static_cast<TransferGuard*>(guard)->sockets_.insert(socket);
  return CURL_SOCKOPT_OK;
}

int TransferGuard::close_socket(void* guard, curl_socket_t socket) {
  static_cast<TransferGuard*>(guard)->sockets_.erase(socket);
  return ::close(socket);
}

}  // namespace node
