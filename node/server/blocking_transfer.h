// Lets a thread give up a blocking transfer of libcurl, which would otherwise wait for the server.
#pragma once

#include <curl/curl.h>
#include <functional>
#include <set>

namespace node {

// The simple logins reveal the password, but many servers list a stronger one that cannot work.
inline constexpr const char* kSimpleLogins = "AUTH=PLAIN;AUTH=LOGIN";
inline constexpr const char* kAnyLogin = "AUTH=*";

// Must outlive the handles that it watches.
class TransferGuard {
 public:
  // `should_abandon` is called about once a second during a transfer.
  explicit TransferGuard(std::function<bool()> should_abandon)
      : should_abandon_(std::move(should_abandon)) {}

  void watch(CURL* easy);
  // Keeps libcurl from waiting for the answer to its goodbye.
  void stop_reading() const;
  [[nodiscard]] bool has_abandoned() const { return has_abandoned_; }

 private:
  static int check_progress(void* guard, curl_off_t, curl_off_t, curl_off_t, curl_off_t);
  static int note_socket(void* guard, curl_socket_t socket, curlsocktype);
  static int close_socket(void* guard, curl_socket_t socket);

  std::function<bool()> should_abandon_;
  std::set<curl_socket_t> sockets_;
  bool has_abandoned_ = false;
};

}  // namespace node
