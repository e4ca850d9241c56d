// Keeps the latest refusal of a mail server, which libcurl reduces to an error code.
#pragma once

#include <curl/curl.h>
#include <cstddef>
#include <string>
#include <string_view>

namespace node {

// Must outlive the handles that it watches. It knows SMTP and IMAP.
class ServerReplies {
 public:
  void watch(CURL* easy);
  // Returns the refusal's text, or "", and forgets it.
  [[nodiscard]] std::string take_refusal();

 private:
  static std::size_t take_line(char* data, std::size_t, std::size_t size, void* replies);
  void note(std::string_view line);

  std::string refusal_;
  bool continues_ = false;  // The refusal has more lines.
};

}  // namespace node
