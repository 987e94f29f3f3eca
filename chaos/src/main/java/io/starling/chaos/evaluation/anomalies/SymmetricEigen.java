package io.starling.chaos.evaluation.anomalies;

/**
 * The eigenvalues of a small symmetric matrix, and its eigenvectors as columns, by Jacobi's
 * rotations: each makes one element off the diagonal zero, until all are.
 */
record SymmetricEigen(double[] values, double[][] vectors) {
  private static final int SWEEPS_MAX = 50;
  private static final double ZERO = 1e-15;

  static SymmetricEigen of(double[][] symmetric) {
    int size = symmetric.length;
    double[][] matrix = new double[size][];
    double[][] vectors = new double[size][size];
    for (int i = 0; i < size; i++) {
      matrix[i] = symmetric[i].clone();
      vectors[i][i] = 1;
    }
    boolean diagonal = false;
    for (int sweep = 0; sweep < SWEEPS_MAX && !diagonal; sweep++) {
      diagonal = true;
      for (int p = 0; p < size; p++) {
        for (int q = p + 1; q < size; q++) {
          if (Math.abs(matrix[p][q]) > ZERO) {
            diagonal = false;
            rotate(matrix, vectors, p, q);
          }
        }
      }
    }
    double[] values = new double[size];
    for (int i = 0; i < size; i++) {
      values[i] = matrix[i][i];
    }
    return new SymmetricEigen(values, vectors);
  }

  private static void rotate(double[][] matrix, double[][] vectors, int p, int q) {
    double ratio = (matrix[q][q] - matrix[p][p]) / (2 * matrix[p][q]);
    double tangent = Math.copySign(1, ratio) / (Math.abs(ratio) + Math.sqrt(ratio * ratio + 1));
    double cosine = 1 / Math.sqrt(tangent * tangent + 1);
    double sine = tangent * cosine;
    turnColumns(matrix, p, q, cosine, sine);
    turnColumns(vectors, p, q, cosine, sine);
    for (int i = 0; i < matrix.length; i++) {
      double atP = matrix[p][i];
      double atQ = matrix[q][i];
      matrix[p][i] = cosine * atP - sine * atQ;
      matrix[q][i] = sine * atP + cosine * atQ;
    }
  }

  private static void turnColumns(double[][] matrix, int p, int q, double cosine, double sine) {
    for (double[] row : matrix) {
      double atP = row[p];
      double atQ = row[q];
      row[p] = cosine * atP - sine * atQ;
      row[q] = sine * atP + cosine * atQ;
    }
  }

  double[] vector(int index) {
    double[] vector = new double[vectors.length];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = vectors[i][index];
    }
    return vector;
  }
}
