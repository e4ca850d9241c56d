// Plays an ntfy server and the phones that subscribe to it, on a thread of its own.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "node/demo/harness/http_responder.h"
#include "node/demo/interpreter/backend.h"

namespace node::cli {

class DemoPhone {
 public:
  struct Push {
    std::string id;
    std::string topic;
    std::string title;
    std::string message;
    std::string action_url;
  };

  [[nodiscard]] static crdt::Result<std::unique_ptr<DemoPhone>> open();
  ~DemoPhone();

  [[nodiscard]] const std::string& url() const { return url_; }
  // Those that have not been withdrawn or dismissed, newest first.
  [[nodiscard]] std::vector<Push> pushes() const;
  void dismiss(const std::string& id);
  // The newest requests as they came, oldest first.
  [[nodiscard]] std::vector<PhonePost> posts() const;

 private:
  DemoPhone();

  [[nodiscard]] HttpAnswer answer(const HttpRequest& request);

  void record(const HttpRequest& request);

  boost::asio::io_context io_{1};
  HttpResponder responder_;
  std::string url_;
  mutable std::mutex mutex_;
  std::deque<Push> pushes_;
  std::deque<PhonePost> posts_;
  std::thread thread_;
};

}  // namespace node::cli
