// Plays the providers, and the phones that subscribe to ntfy, on a thread of its own.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "node/demo/harness/http_responder.h"
#include "node/demo/harness/mail_sink.h"
#include "node/demo/interpreter/phone_network.h"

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
  [[nodiscard]] const std::string& mail_url() const { return mail_url_; }
  // Those that have not been withdrawn or dismissed, newest first.
  [[nodiscard]] std::vector<Push> pushes() const;
  void dismiss(const std::string& id);
  void with_network(const std::function<void(PhoneNetwork&)>& action);

 private:
  DemoPhone();

  [[nodiscard]] HttpAnswer answer(const HttpRequest& request);
  [[nodiscard]] slack::HttpResult pass_on(slack::HttpCall call);
  void show_push(const HttpRequest& request);

  boost::asio::io_context io_{1};
  HttpResponder responder_;
  MailSink mail_;
  std::string url_;
  std::string mail_url_;
  mutable std::mutex mutex_;
  std::deque<Push> pushes_;
  PhoneNetwork network_;
  std::thread thread_;
};

}  // namespace node::cli
