// An incremental parser for one HTTP/1.1 response (RFC 9112, sections 4, 6 and 7). Performs no I/O.
//
// The load generator shares its cores with the server under test, so this parser builds no tree and
// reuses its buffer. It supports Content-Length and chunked bodies, and skips 1xx responses.
//
// Call put() until it returns kDone, read status() and body(), then call reset(). After kInvalid,
// problem() gives the reason and the connection is unusable.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace node::bench {

class AnswerReader {
 public:
  // Slack accepts responses of less than 100 kB, so this is ample.
  static constexpr std::size_t kAnswerBytesMax = 1 << 20;

  enum class State { kMore, kDone, kInvalid };

  // REQUIRES that the response is neither done nor invalid. Bytes after its end make it invalid.
  State put(std::string_view bytes);

  [[nodiscard]] int status() const { return status_; }
  [[nodiscard]] bool closes() const { return closes_; }  // The response has "Connection: close".
  [[nodiscard]] std::string_view body() const;           // A chunked body includes its framing.
  [[nodiscard]] std::string_view problem() const { return problem_; }

  void reset();

 private:
  State read();
  State read_head(std::size_t end);
  State read_chunks();
  State invalid(std::string_view problem);

  std::string bytes_;
  std::size_t head_bytes_ = 0;  // 0 until the head is complete.
  std::size_t body_bytes_ = 0;
  std::size_t chunk_at_ = 0;  // Offset of the next chunk's size line.
  bool chunked_ = false;
  bool closes_ = false;
  int status_ = 0;
  std::string_view problem_;
};

}  // namespace node::bench
